python3 -c 'import asyncpg; print(asyncpg.__version__)' > version.txt
python3 work.py
